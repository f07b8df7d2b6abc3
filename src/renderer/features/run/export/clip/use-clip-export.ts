/** Makes and saves a clip while its pane is open. Closing the pane cancels it. */
import { useEffect, useRef, useState } from "react";
import { useApp, useRun } from "../../../../parts/context.ts";
import { strings } from "../../../../strings.ts";
import { saveImage } from "../picture-output.ts";
import { storedBytesMax } from "../png.ts";
import { type ClipOptions, makeClip } from "./make-clip.ts";

const labels = strings.export.clip;
const bytesPerMegabyte = 1_000_000;

export interface ClipExport {
	/** From 0 to 1; null unless a clip is being made. */
	readonly doneRatio: number | null;
	start(options: ClipOptions): Promise<void>;
	cancel(): void;
}

export function useClipExport(): ClipExport {
	const app = useApp();
	const run = useRun();
	const [doneRatio, setDoneRatio] = useState<number | null>(null);
	const current = useRef<AbortController | null>(null);
	useEffect(() => () => current.current?.abort(), []);
	const cancel = (): void => {
		current.current?.abort();
		setDoneRatio(null);
	};
	const start = async (options: ClipOptions): Promise<void> => {
		cancel();
		current.current = new AbortController();
		const { signal } = current.current;
		setDoneRatio(0);
		const bytes = await makeClip(run, options, { signal, onProgress: setDoneRatio }).catch((error: unknown) => {
			if (!signal.aborted) app.fail(error, { isOfDialog: true });
		});
		if (signal.aborted) return;
		setDoneRatio(null);
		if (bytes === undefined) return;
		if (bytes === null) {
			const text = labels.tooLarge(storedBytesMax / bytesPerMegabyte);
			return app.notify("warning", text, { advice: labels.shorten, isOfDialog: true });
		}
		app.openDialog(null);
		const traits = { ...options.range, theme: options.theme };
		await saveImage(app, run, { bytes, mediaType: "image/gif", traits, extension: "gif" });
	};
	return { doneRatio, start, cancel };
}
