import { expect, test } from "vitest";
import { requestSpansByService } from "../shared/projection/client-requests.ts";
import { registry } from "./registry.ts";

test.each([...requestSpansByService])("only %s declares the request spans that are listed for it", (service, spans) => {
	for (const span of spans) {
		const owners = [...registry.values()].filter(({ names }) => names.includes(span));
		expect(owners.map(({ name }) => name)).toEqual([service]);
	}
});
