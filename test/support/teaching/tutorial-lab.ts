/** The lab that the reader of docs/teachers/own-lab.md builds in the editor. */
import { newLabText } from "../../../src/lab-editor/palette/templates.ts";
import { edit, outlineOf, templateText } from "../../teaching/lab-editor/editing.ts";

export function tutorialLab(serverCount: number): string {
	const text = edit(
		newLabText(templateText("empty"), { id: "two-crashes" }),
		{ kind: "addReadyPart", part: "raft-cluster" },
		{ kind: "addScenario", lines: ["3s crash raft-1 raft-2"] },
	);
	const path = outlineOf(text).entries.find(({ label }) => label === "raft-{n}")?.path ?? [];
	return edit(text, { kind: "setCount", path, count: serverCount });
}
