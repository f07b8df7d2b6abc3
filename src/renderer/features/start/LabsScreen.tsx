/** The labs screen: labs by topic, live runs and the session library. */
import { PencilRuler } from "lucide-react";
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { strings } from "../../strings.ts";
import { Labs } from "./Labs.tsx";
import { LiveRunList } from "./LiveRunList.tsx";
import { OwnLabs } from "./OwnLabs.tsx";
import { Sessions } from "./Sessions.tsx";

export function LabsScreen(): ReactElement {
	const app = useApp();
	return (
		<div className="screen">
			<TopBar
				back={{ label: strings.startPage.toStart, onClick: () => app.goHome() }}
				title={strings.startPage.labsAndSessions}
			>
				<button type="button" className="button" onClick={() => app.goHome("build")}>
					<PencilRuler aria-hidden="true" /> {strings.building.title}
				</button>
			</TopBar>
			<main className="labs-page" tabIndex={-1}>
				<NoticeRows />
				<div className="labs-body">
					<div>
						<OwnLabs isHiddenIfEmpty />
						<Labs />
					</div>
					<div className="sessions-column">
						<LiveRunList />
						<Sessions />
					</div>
				</div>
			</main>
		</div>
	);
}
