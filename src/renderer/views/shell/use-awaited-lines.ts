/** Hook that offers the file of `download`, or opens that of `edit`, if the user has just typed the line. */
import { useEffect } from "react";
import { matchAnswers } from "../../../os/shell/view/awaited-lines.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import type { TerminalInput } from "../../features/run/state/terminal-controller.ts";
import { useApp } from "../../parts/context.ts";
import { type Store, useStore } from "../../state/store.ts";
import { downloadFile } from "./download-file.ts";
import type { LaptopTerminal } from "./use-transcript.ts";

export function useAwaitedLines(run: RunController, input: Store<TerminalInput>, terminal: LaptopTerminal): void {
	const app = useApp();
	const awaited = useStore(input, (state) => state.awaitedLines);
	const { node: laptop } = terminal.laptop;
	const { lines } = terminal.transcript;
	useEffect(() => {
		if (awaited !== input.get().awaitedLines) return;
		const { answered, remaining } = matchAnswers(awaited, { laptop, lines });
		if (answered.size === 0) return;
		input.set({ awaitedLines: remaining });
		// The user has rewound meanwhile, so this is a replay.
		if (run.state.cursorUs !== null) return;
		for (const [{ editor }, typed] of answered)
			if (editor !== undefined) run.editor.open({ ...typed, path: editor.path });
		const offerInTurn = async (): Promise<void> => {
			for (const line of answered.keys())
				if (line.download !== undefined) await downloadFile(app, run, { laptop, line });
		};
		void offerInTurn();
	}, [app, run, input, awaited, laptop, lines]);
}
