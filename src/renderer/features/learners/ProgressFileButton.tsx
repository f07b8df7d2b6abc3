/** Opens a progress file from another computer. */
import { type ReactElement, useRef } from "react";
import { continueWithFile } from "../../app/continue-with-file.ts";
import { useApp } from "../../parts/context.ts";
import { strings } from "../../strings.ts";

export function ProgressFileButton({
	className,
	onImported,
}: {
	readonly className: string;
	onImported?(): void;
}): ReactElement {
	const app = useApp();
	const picker = useRef<HTMLInputElement>(null);
	return (
		<>
			<button type="button" className={className} onClick={() => picker.current?.click()}>
				{strings.learner.fromFile}
			</button>
			<input
				ref={picker}
				type="file"
				accept=".json"
				hidden
				onChange={(event) => {
					const [file] = event.target.files ?? [];
					if (file !== undefined) void continueWithFile(app, file).then((isImported) => isImported && onImported?.());
					event.target.value = "";
				}}
			/>
		</>
	);
}
