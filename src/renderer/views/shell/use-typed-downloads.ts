/** Hook that offers the file of a `download` line as soon as it is answered, if the user has just typed that line. */
import { useEffect } from "react";
import { matchAnswers } from "../../../os/shell/view/awaited-downloads.ts";
import type { RunController } from "../../features/run/state/run-controller.ts";
import type { TerminalInput } from "../../features/run/state/terminal-controller.ts";
import { useApp } from "../../parts/context.ts";
import { type Store, useStore } from "../../state/store.ts";
import { downloadFile } from "./download-file.ts";
import type { LaptopTerminal } from "./use-transcript.ts";

export function useTypedDownloads(run: RunController, input: Store<TerminalInput>, terminal: LaptopTerminal): void {
	const app = useApp();
	const awaited = useStore(input, (state) => state.awaitedDownloads);
	const { node: laptop } = terminal.laptop;
	const { lines } = terminal.transcript;
	useEffect(() => {
		if (awaited !== input.get().awaitedDownloads) return;
		const { answered, remaining } = matchAnswers(awaited, { laptop, lines });
		if (answered.length === 0) return;
		input.set({ awaitedDownloads: remaining });
		// The user has rewound meanwhile, so this is a replay.
		if (run.state.cursorUs !== null) return;
		const offerInTurn = async (): Promise<void> => {
			for (const line of answered) if (line.download !== undefined) await downloadFile(app, run, { laptop, line });
		};
		void offerInTurn();
	}, [app, run, input, awaited, laptop, lines]);
}
