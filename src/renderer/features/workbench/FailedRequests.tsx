/** The requests behind the failure of a test. They come from the displayed run, so it must have that failure. */
import { type ReactElement, useContext } from "react";
import type { SearchFailure } from "../../../shared/search/search-spec.ts";
import { RunContext } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { CheckRequests } from "../run/panels/CheckRequests.tsx";
import { useWorkbench } from "./context.ts";

export function FailedRequests({ failure }: { readonly failure: SearchFailure }): ReactElement | null {
	const run = useContext(RunContext);
	const checks = useStore(useWorkbench().runs.store, ({ outcome }) => outcome?.checks);
	const check = checks?.find(({ id, observed }) => id === failure.check && observed === failure.observed);
	return run === null || check === undefined ? null : <CheckRequests key={run.id} check={check} />;
}
