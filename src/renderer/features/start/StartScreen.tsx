/** The start screen: search, lessons, free play, current learner and recent sessions. */
import { ArrowRight, ChevronRight, FlaskConical, GraduationCap, type LucideIcon, PencilRuler } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useCapability } from "../../parts/capabilities.ts";
import { useApp } from "../../parts/context.ts";
import { FrameWarning } from "../../parts/FrameWarning.tsx";
import { NoticeRows } from "../../parts/Notices.tsx";
import { TopBar } from "../../parts/TopBar.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { DownloadReminder } from "../learners/DownloadReminder.tsx";
import { HiddenSessionsHint } from "../learners/HiddenSessionsHint.tsx";
import { LearnerButton } from "../learners/LearnerButton.tsx";
import { PlatformStatus } from "../platform/PlatformStatus.tsx";
import { entryIcons, Finder, type ListKind, noFilter } from "./Finder.tsx";
import { Lessons } from "./Lessons.tsx";
import { OpenFileButton } from "./OpenFileButton.tsx";
import { Drafts } from "./OwnLabs.tsx";
import { SessionRow } from "./SessionRow.tsx";

const labels = strings.startPage;
const recentMax = 3;
const firstLabs = [
	{ lab: "one-computer", className: "button primary", title: labels.useOneComputer },
	{ lab: "leader-election", className: "button", title: labels.breakCluster },
];

/** @param children the courses and assignments */
export function StartScreen({ children }: { readonly children: ReactElement }): ReactElement {
	const { store, platform } = useApp();
	// Shown earlier, the shelf would count no labs, and its rows would move under the pointer.
	const hasListings = useStore(store, (state) => state.hasListings);
	const [filter, setFilter] = useState(noFilter);
	const showList = (list: ListKind): void => setFilter({ query: "", list });
	return (
		<div className="screen">
			<TopBar>
				<LearnerButton />
			</TopBar>
			<main className="start" tabIndex={-1}>
				<NoticeRows />
				<FrameWarning />
				<div className="start-body">
					<div className="start-courses">
						<Finder filter={filter} onFilter={setFilter}>
							{platform === null ? <DownloadReminder /> : <PlatformStatus platform={platform} />}
							{hasListings && <RecentSessions />}
							<Lessons>{children}</Lessons>
						</Finder>
					</div>
					{hasListings && (
						<aside className="shelf">
							{/* The entries of a fixed height come first, so that no history pushes them off the screen. */}
							<FreePlayLinks onList={showList} />
							<OwnWorkLinks onList={showList} />
							<TeacherLink />
							<OpenFileButton className="button wide shelf-open" />
							<SessionHints />
							<Drafts />
						</aside>
					)}
				</div>
			</main>
		</div>
	);
}

interface ShelfLinkProps {
	readonly Icon: LucideIcon;
	readonly title: string;
	readonly about: string;
	readonly className?: string;
	onClick(): void;
}

function ShelfLink({ Icon, title, about, className = "", onClick }: ShelfLinkProps): ReactElement {
	return (
		<li>
			<button type="button" className={`shelf-row ${className}`} onClick={onClick}>
				<Icon aria-hidden="true" />
				<span>
					<strong>{title}</strong>
					<small>{about}</small>
				</span>
			</button>
		</li>
	);
}

interface ListLinksProps {
	onList(list: ListKind): void;
}

function FreePlayLinks({ onList }: ListLinksProps): ReactElement {
	const app = useApp();
	const labs = useStore(app.store, (state) => state.labs);
	const offered = firstLabs.filter(({ lab }) => labs.some(({ id }) => id === lab));
	return (
		<section className="shelf-links" aria-labelledby="free-play-title">
			<h2 id="free-play-title">{strings.freePlay.title}</h2>
			<ul className="rows">
				{offered.length > 0 && (
					<li className="shelf-play">
						<small>{labels.freePlayAbout}</small>
						{offered.map(({ lab, className, title }) => (
							<button key={lab} type="button" className={className} onClick={() => void app.freePlay.openCard(lab)}>
								{title} <ArrowRight aria-hidden="true" />
							</button>
						))}
					</li>
				)}
				<ShelfLink
					Icon={FlaskConical}
					title={labels.allLabs}
					about={labels.labCount(labs.length)}
					className="to-labs"
					onClick={() => app.goHome("labs")}
				/>
				<ShelfLink Icon={entryIcons.outage} {...labels.lists.outage} onClick={() => onList("outage")} />
			</ul>
		</section>
	);
}

function RecentSessions(): ReactElement | null {
	const app = useApp();
	const sessions = useStore(app.store, (state) => state.sessions);
	if (sessions.length === 0) return null;
	return (
		<section className="recent" aria-labelledby="recent-title">
			<h2 id="recent-title">{labels.recent}</h2>
			{sessions.length > recentMax && (
				<button type="button" className="button quiet" onClick={() => app.goHome("labs")}>
					{labels.allSessions(sessions.length)} <ChevronRight aria-hidden="true" />
				</button>
			)}
			<ul>
				{sessions.slice(0, recentMax).map((session) => (
					<SessionRow key={session.session} view={session} isShort />
				))}
			</ul>
		</section>
	);
}

function SessionHints(): ReactElement {
	const hasSessions = useStore(useApp().store, (state) => state.sessions.length > 0);
	const hasStorage = useCapability("storage");
	return (
		<div className="session-hints">
			{!hasSessions && <p className="soft">{hasStorage ? strings.start.sessionsHint : strings.host.nothingSaved}</p>}
			<HiddenSessionsHint />
		</div>
	);
}

function OwnWorkLinks({ onList }: ListLinksProps): ReactElement {
	const app = useApp();
	const { title, about } = strings.building;
	return (
		<section className="shelf-links" aria-labelledby="own-work-title">
			<h2 id="own-work-title">{labels.ownWork}</h2>
			<ul className="rows">
				<ShelfLink Icon={entryIcons.exercise} {...labels.lists.exercise} onClick={() => onList("exercise")} />
				<ShelfLink Icon={entryIcons.design} {...labels.lists.design} onClick={() => onList("design")} />
				<ShelfLink Icon={PencilRuler} title={title} about={about} onClick={() => app.goHome("build")} />
			</ul>
		</section>
	);
}

function TeacherLink(): ReactElement | null {
	const app = useApp();
	const { title, about } = strings.teacher;
	if (useStore(app.store, (state) => state.areAnswersOff)) return null;
	return (
		<div className="shelf-links">
			<ul className="rows">
				<ShelfLink Icon={GraduationCap} title={title} about={about} onClick={() => app.goHome("teacher")} />
			</ul>
		</div>
	);
}
