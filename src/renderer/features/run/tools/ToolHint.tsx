/** Says how to use the armed tool, and has the buttons that confirm or cancel a partition. */

import { Check, X } from "lucide-react";
import { type MouseEvent, type ReactElement, useEffect, useRef, useState } from "react";
import { contains, inflate } from "../../../../drawing/geometry/boxes.ts";
import { useApp, useRun, useRunState } from "../../../parts/context.ts";
import { IconButton } from "../../../parts/IconButton.tsx";
import { useStore } from "../../../state/store.ts";
import { sentence } from "../../../strings/words.ts";
import { strings } from "../../../strings.ts";
import { clusterStateOf, cutOffCommand } from "../actions/actions.ts";
import { rejectAtEnd } from "../actions/free-play-actions.ts";
import { crashTool, cutTool, type FaultTool } from "../state/commands/tool.ts";
import { isAtEnd } from "../state/run-state.ts";

const labels = strings.faultTools;
/** The hint fades when the pointer comes this close, because it may cover a target. */
const fadeDistancePx = 4;

function hintOf(tool: FaultTool, showsRacks: boolean): { readonly title: string; readonly text: string } {
	const { hints } = labels;
	if (tool === crashTool) return hints.crash;
	if (tool === cutTool) return showsRacks ? hints.cutInRacks : hints.cut;
	if (tool.kind === "action" && tool.target === "link" && showsRacks) return hints.otherInRacks(tool.label);
	if (tool.kind === "action") return hints.other(tool.label, tool.target);
	return hints[tool.kind];
}

interface ToolHintProps {
	readonly tool: FaultTool;
	/** For the drawing's `aria-describedby`. */
	readonly id: string;
	/** The drawing of racks has no links to click. */
	readonly showsRacks: boolean;
}

export function ToolHint({ tool, id, showsRacks }: ToolHintProps): ReactElement {
	const hintRef = useRef<HTMLParagraphElement>(null);
	const [isFaded, setFaded] = useState(false);
	useEffect(() => {
		const onMove = ({ clientX: x, clientY: y }: PointerEvent): void => {
			const { left = 0, top = 0, right = 0, bottom = 0 } = hintRef.current?.getBoundingClientRect() ?? {};
			setFaded(contains(inflate({ left, top, right, bottom }, fadeDistancePx), { x, y }));
		};
		window.addEventListener("pointermove", onMove);
		return () => window.removeEventListener("pointermove", onMove);
	}, []);
	const isRejected = useStore(useApp().store, ({ rejection }) => rejection !== null);
	const { title, text } = hintOf(tool, showsRacks);
	return (
		<p
			ref={hintRef}
			id={id}
			className={isFaded ? "tool-hint is-faded" : "tool-hint"}
			style={isRejected ? { opacity: 0 } : undefined}
		>
			<strong>{title}</strong> <span className="tool-hint-text">{`${text} ${labels.hints.cancel}`}</span>{" "}
			<span className="tool-hint-keys">{labels.hints.keys}</span>
		</p>
	);
}

/** @param onDone the buttons are about to disappear, so the focus needs another place */
export function PartitionPrompt({ onDone }: { readonly onDone: () => void }): ReactElement | null {
	const app = useApp();
	const run = useRun();
	const picked = useRunState((state) => state.picked);
	if (picked.size === 0) return null;
	const close = (): void => {
		run.selection.pick([]);
		onDone();
	};
	const confirm = ({ currentTarget }: MouseEvent): void => {
		const { x, y } = currentTarget.getBoundingClientRect();
		const command = cutOffCommand([...picked], clusterStateOf(run.state));
		if (isAtEnd(run.state)) rejectAtEnd(app, run, { x, y });
		else if ("disabledReason" in command) app.showRejection(sentence(command.disabledReason), { x, y });
		else {
			close();
			run.terminal.setActive(true);
			void run.command(command.line, { x, y });
		}
	};
	return (
		<div className="topology-prompt">
			<button type="button" className="button partition-confirm" onClick={confirm}>
				<Check aria-hidden="true" /> {labels.partitionPicked(picked.size)}
			</button>
			<IconButton icon={X} label={labels.clearPicked} className="button icon" hasTooltip onClick={close} />
		</div>
	);
}
