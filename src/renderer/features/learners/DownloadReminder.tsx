/** Reminds students to download their work if the library is not a folder on their computer. */
import { Download } from "lucide-react";
import type { ReactElement } from "react";
import { describeSafariRule } from "../../app/browser-storage.ts";
import { saveLearnerFile } from "../../app/learner-transfer.ts";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";

const labels = strings.host;

export function DownloadReminder(): ReactElement | null {
	const app = useApp();
	const learner = useStore(app.learners.store, ({ current }) => current);
	const hasStorage = useCapability("storage");
	if (useCapability("libraryFolder")) return null;
	return (
		<div className="download-reminder">
			<p className="claims-storage">
				{hasStorage ? labels.reminder : labels.nothingSaved} {hasStorage && describeSafariRule()}
			</p>
			{learner !== null && (
				<button type="button" className="button" onClick={() => void saveLearnerFile(app, learner)}>
					<Download aria-hidden="true" /> {labels.download}
				</button>
			)}
			<button type="button" className="button quiet" onClick={() => app.openHelp("docs/students/one-file.md")}>
				{labels.about}
			</button>
		</div>
	);
}
