/** The lesson drawing of a queue: its messages, its workers, and below them the effects. */
import type { ReactElement, ReactNode } from "react";
import { serverService } from "../../../os/database/fact-names.ts";
import { listedMessagesMax } from "../../../os/queue/fact-names.ts";
import { queueFacts, type Row, readQueues, type WorkerModel } from "../../../os/queue/view/model.ts";
import { queueStrings as labels } from "../../../os/queue/view/strings.ts";
import { listMembers, type Member } from "../../../shared/view/members.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { useViewProps } from "../drawing/use-view-props.ts";
import { Badge, StatusBadge } from "../parts/Badge.tsx";
import { Bar } from "../parts/Bar.tsx";
import type { DrawingProps } from "../service-view.ts";
import "./queues.css";

function Queues(props: CaptionProps): readonly ReactElement[] {
	const databaseNodes = listMembers(props, serverService).map(({ node }) => node);
	const drawRow = (row: Row): ReactElement => <Messages key={row.kind} {...row} />;
	return readQueues(props).map(({ used, capacity, ...queue }) => (
		<section key={queue.node} className="queue-picture" aria-label={queue.name}>
			<NodeBox {...queue}>
				{capacity > 0 && <Bar label="" ratio={used / capacity} text={labels.used(used, capacity)} tone="accent" />}
				{capacity > 0 && !queue.isLoaded && <span className="tone-warning">{labels.beforeCrash}</span>}
				{queue.messages.map(drawRow)}
			</NodeBox>
			<div className="queue-workers">
				{queue.workers.map((worker) => (
					<NodeBox key={worker.node} {...worker}>
						<Job {...worker} />
					</NodeBox>
				))}
			</div>
			<div className="queue-box" data-nodes={databaseNodes.join(" ")} data-solid>
				<b>{labels.effects}</b>
				{queue.effects.map(drawRow)}
			</div>
		</section>
	));
}

const NodeBox = ({ node, name, status, children }: Member & { readonly children: ReactNode }): ReactElement => (
	<div className={`queue-box is-${status}`} data-nodes={node} data-solid>
		<p className="queue-row">
			<b>{name}</b> {status !== "up" && <StatusBadge status={status} />}
		</p>
		{children}
	</div>
);

const Messages = ({ kind, boxes, count }: Row): ReactElement => (
	<p className="queue-row">
		<span className="soft">{labels.rows[kind]}</span>
		{boxes.slice(-listedMessagesMax).map(({ index, number, note }) => (
			<span key={`${index} ${number}`} className={`queue-message is-${kind}`}>
				<b>{number}</b> {note}
			</span>
		))}
		{count > listedMessagesMax && (kind === "once" ? labels.earlier : labels.more(count - listedMessagesMax))}
	</p>
);

function Job({ step, hasMessage, isAlive }: WorkerModel): ReactElement {
	if (step?.value.step === "failed") return <span className="tone-bad">{labels.failed(step.value.number)}</span>;
	if (step === undefined || !hasMessage) return <span className="soft">{labels.idle}</span>;
	const { number, deliveries, step: stage, isAcknowledged } = step.value;
	const isDone = stage === "saved" || stage === "skipped";
	return (
		<>
			<span className={deliveries > 1 ? "tone-warning" : ""}>
				{isAlive ? labels.message(number) : labels.had(number)}, {labels.delivery(deliveries)}
			</span>
			<Tick isDone={isDone} text={isDone || stage === "saving" ? labels[stage] : labels.unsaved} />
			<Tick isDone={isAcknowledged} text={isAcknowledged ? labels.acknowledged : labels.unacknowledged} />
		</>
	);
}

const Tick = ({ isDone, text }: { readonly isDone: boolean; readonly text: string }): ReactElement => (
	<Badge tone={isDone ? "accent" : "quiet"} icon={isDone ? "check" : "empty"} text={text} />
);

export const QueuesDrawing = ({ run }: DrawingProps): ReactElement => (
	<div className="queue-drawing">
		<Queues {...useViewProps(run, queueFacts)} />
	</div>
);
