/** The status sentence at the displayed time, for the status line and for exported pictures. */
import { useDerived, useStore } from "../../../state/store.ts";
import { useServiceConclusion } from "../../../views/caption-feed.ts";
import { accountFeedOf, accountStanding } from "../state/feeds/turning-point-feed.ts";
import type { RunController } from "../state/run-controller.ts";
import { assessSituation, type Situation } from "./situation.ts";
import { describeSituation, type StatusSentence } from "./status-sentence.ts";

export function useStatusSentence(run: RunController): {
	readonly situation: Situation;
	readonly sentence: StatusSentence;
} {
	const { plan } = run;
	const account = useStore(accountFeedOf(run), (state) => state);
	const conclusion = useServiceConclusion(run);
	const { health } = account;
	const blamed = useStore(run.causes.store, (state) => state.failures).flatMap(({ causes }) => causes.flat());
	const situation = useDerived(
		run.store,
		(state) => state.listed,
		(snapshot) => assessSituation({ plan, snapshot, health, conclusion, blamed, account: accountStanding(account) }),
	);
	return { situation, sentence: describeSituation(situation, plan) };
}
