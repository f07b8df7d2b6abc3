/**
 * Streaming view: each player's buffer and segments, the routes of the latest segments, the caches, server health and
 * other viewers.
 */

import type { ReactElement } from "react";
import { streamingStrings as labels } from "../../../os/edge/view/strings.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { Badge } from "../parts/Badge.tsx";
import { EmptyView } from "../parts/EmptyView.tsx";
import { StatusLine } from "../parts/StatusLine.tsx";
import { FilmDrawing } from "./FilmDrawing.tsx";
import { Player } from "./StreamingPlayer.tsx";
import { Audiences, Caches, ServerHealthList } from "./StreamingServers.tsx";
import "./streaming.css";
import {
	readAudiences,
	readCaches,
	readPlayers,
	readServerHealth,
	streamingFacts,
} from "../../../os/edge/view/model.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import type { ServiceView } from "../service-view.ts";

const hasViewers = (plan: Plan): boolean =>
	plan.nodes.some(({ services }) => services.some(({ service }) => service === "player" || service === "audience"));

function StreamingView(props: ViewProps): ReactElement {
	const players = readPlayers(props);
	const caches = readCaches(props);
	const servers = readServerHealth(props);
	const audiences = readAudiences(props);
	if (players.length + caches.length + servers.length + audiences.length === 0) return <EmptyView />;
	return (
		<div className="view streaming">
			{players.length === 0 && hasViewers(props.plan) && (
				<StatusLine>
					<Badge tone="quiet" icon="empty" text={labels.noPlayer} />
				</StatusLine>
			)}
			{players.map((player) => (
				<Player key={player.node} player={player} />
			))}
			{caches.length > 0 && <Caches caches={caches} />}
			<div className="streaming-others">
				{servers.length > 0 && <ServerHealthList servers={servers} />}
				{audiences.length > 0 && <Audiences audiences={audiences} />}
			</div>
		</div>
	);
}

export const view: ServiceView = {
	title: labels.title,
	description: labels.description,
	labelsFor: (plan) => (hasViewers(plan) ? undefined : labels.withoutViewers),
	factNames: streamingFacts,
	Component: StreamingView,
	LessonDrawing: FilmDrawing,
};
