/** Opens an archive, a progress file or a hand-in from another computer. */

import type { ReactElement } from "react";
import { archiveExtension } from "../../../shared/text/file-kind.ts";
import { continueOrOpen } from "../../app/import-files.ts";
import { useApp } from "../../parts/context.ts";
import { PickButton } from "../../parts/PickButton.tsx";
import { strings } from "../../strings.ts";

const labels = strings.learner;

export function ProgressFileButton({
	className,
	onImported,
}: {
	readonly className: string;
	onImported?(): void;
}): ReactElement {
	const app = useApp();
	const open = async ([file]: readonly File[]): Promise<void> => {
		if (file !== undefined && (await continueOrOpen(app, file))) onImported?.();
	};
	return (
		<PickButton
			label={labels.fromFile}
			className={className}
			accept={`${archiveExtension},.json,.quorate`}
			isSingle
			onPick={open}
		/>
	);
}
