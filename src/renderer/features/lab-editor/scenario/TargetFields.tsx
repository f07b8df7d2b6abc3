/** The part of a command's form that shows and changes its target. Everything here also works without the plan. */
import * as Menu from "@radix-ui/react-dropdown-menu";
import { ChevronDown, MousePointerClick, Plus, X } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { flushSync } from "react-dom";
import {
	type LinkEnds,
	type Members,
	membersFor,
	namedGroups,
	type PickedTarget,
	pickedTargetOf,
} from "../../../../lab-editor/scenario/picked-target.ts";
import type { Scenario } from "../../../../lab-editor/scenario/scenario.ts";
import { canEditPart, type TrackRow } from "../../../../lab-editor/scenario/track.ts";
import type { Target } from "../../../../shared/command/addresses.ts";
import type { CommandTemplate } from "../../../../shared/command/command.ts";
import { formatTarget, splitTarget } from "../../../../shared/command/command-format.ts";
import { targetsOf } from "../../../../shared/command/command-resolution.ts";
import { restPattern } from "../../../../shared/command/descriptors/partition.ts";
import { strings } from "../../../strings.ts";
import { focusPlan } from "../PlanHandles.tsx";
import { SelectField } from "../settings/ConditionFields.tsx";
import { CountField } from "./CommittedField.tsx";
import { useScenarioEditing, useScenarioState } from "./context.ts";
import { targetWordText } from "./row-wording.ts";

const labels = strings.scenarioTrack;
const anyNeighbour = "*";

type TargetOf<Kind extends PickedTarget["kind"]> = Extract<PickedTarget, { readonly kind: Kind }>;

const standingWords = ({ leaderTargets }: Scenario): readonly string[] =>
	leaderTargets.map(({ standing, pattern }) => `${standing} of ${pattern}`);

const nodeNames = ({ plan }: Scenario): readonly string[] => plan.nodes.map(({ name }) => name);

/** The leader and its followers, then regions, groups and single nodes. */
function targetWords(scenario: Scenario): readonly string[] {
	const { plan, graph } = scenario;
	const regions = plan.regions.map((region) => `@${region}`);
	const groups = graph.vertices
		.map(({ template }) => template.replace("{n}", "*"))
		.filter((word) => word.includes("*"));
	const words = new Set([...standingWords(scenario), ...regions, ...groups, ...nodeNames(scenario)]);
	return [...words].filter((word) => membersFor(word, scenario.plan).length > 0);
}

export function LeaderButtons({
	scenario,
	isLink,
}: {
	readonly scenario: Scenario;
	readonly isLink: boolean;
}): ReactElement {
	const editing = useScenarioEditing();
	const words = standingWords(scenario).filter((word) => !isLink || splitTarget(word).standing === "leader");
	const pick = (word: string): void => {
		editing.pick([word]);
		if (editing.state.pending === null) editing.stopPicking();
	};
	return (
		<div className="fault-wide fault-buttons">
			{words.map((word) => (
				<button key={word} type="button" className="button" onClick={() => pick(word)}>
					{isLink ? labels.linksOfLeader(targetWordText(word, scenario)) : targetWordText(word, scenario)}
				</button>
			))}
		</div>
	);
}

/** @param group of a partition; null for the nodes in no group */
function PickButton({ group = 0, children }: { readonly group?: number | null; children?: ReactNode }): ReactElement {
	const editing = useScenarioEditing();
	const isPicking = useScenarioState((state) => state.isPicking && state.group === group);
	const start = (): void => {
		flushSync(() => editing.startPicking(group));
		focusPlan();
	};
	return (
		<button
			type="button"
			className="button"
			aria-pressed={isPicking}
			onClick={() => (isPicking ? editing.stopPicking() : start())}
		>
			{children ?? (
				<>
					<MousePointerClick aria-hidden="true" /> {labels.pickOnPlan}
				</>
			)}
		</button>
	);
}

interface MemberListProps {
	readonly legend: string;
	readonly targets: readonly Target[];
	readonly group: number;
	/** All groups, if the targets are one group of a partition. */
	readonly groups?: readonly Members[];
	readonly scenario: Scenario;
}

function MemberList({ legend, targets, group, groups, scenario }: MemberListProps): ReactElement {
	const editing = useScenarioEditing();
	const words = [...new Set(targets.map(formatTarget))];
	const isRest = (word: string): boolean => groups !== undefined && word === restPattern;
	const textOf = (word: string): string => (isRest(word) ? labels.rest : targetWordText(word, scenario));
	const members =
		namedGroups(groups ?? [], scenario.plan)[group] ?? words.flatMap((word) => membersFor(word, scenario.plan));
	const isNew = (word: string): boolean => membersFor(word, scenario.plan).some((member) => !members.includes(member));
	const canAddRest = groups !== undefined && !groups.flat().includes(restPattern);
	const newWords = [...(canAddRest ? [restPattern] : []), ...targetWords(scenario).filter(isNew)];
	const toggle = (word: string): void => editing.pick(isRest(word) ? [word] : membersFor(word, scenario.plan), group);
	return (
		<fieldset className="fault-targets">
			<legend>{legend}</legend>
			<div className="fault-buttons">
				{words.some(isRest) && <span>{labels.rest}</span>}
				{words
					.filter((word) => !isRest(word))
					.map((word) => (
						<button
							key={word}
							type="button"
							className="chip"
							aria-label={labels.removeTarget(targetWordText(word, scenario))}
							onClick={(event) => {
								event.currentTarget.closest("fieldset")?.querySelector<HTMLElement>(".button[aria-pressed]")?.focus();
								toggle(word);
							}}
						>
							{targetWordText(word, scenario)} <X aria-hidden="true" />
						</button>
					))}
			</div>
			<div className="fault-add">
				<Menu.Root modal={false}>
					<Menu.Trigger className="button" aria-label={labels.addTargetTo(legend)} disabled={newWords.length === 0}>
						{labels.addTarget} <ChevronDown aria-hidden="true" />
					</Menu.Trigger>
					<Menu.Portal>
						<Menu.Content className="menu" align="start" collisionPadding={8}>
							{newWords.map((word) => (
								<Menu.Item key={word} className="menu-item" onSelect={() => toggle(word)}>
									{textOf(word)}
								</Menu.Item>
							))}
						</Menu.Content>
					</Menu.Portal>
				</Menu.Root>
				<PickButton group={group} />
			</div>
		</fieldset>
	);
}

interface WordChoiceProps {
	readonly label: string;
	readonly word: string;
	readonly words: readonly string[];
	readonly scenario: Scenario;
	onChange(word: string): void;
}

function WordChoice({ label, word, words, scenario, onChange }: WordChoiceProps): ReactElement {
	const choices = [...new Set(words.includes(word) ? words : [word, ...words])];
	const nameOf = (choice: string): string =>
		choice === anyNeighbour ? labels.anyNeighbour : targetWordText(choice, scenario);
	return <SelectField label={label} value={word} choices={choices} nameOf={nameOf} onChange={onChange} />;
}

function LinkFields({ target, scenario }: { target: TargetOf<"link">; readonly scenario: Scenario }): ReactElement {
	const editing = useScenarioEditing();
	const { ends, isOneWay } = target;
	const { graph } = scenario;
	const names = graph.vertices.map(({ name }) => name);
	const words = [...standingWords(scenario), anyNeighbour, ...names];
	// The other end gives way if the new one has no link to it.
	const setEnds = (wanted: LinkEnds, fallback: LinkEnds): void => {
		editing.setTarget({ ...target, ends: wanted });
		if (editing.state.refusal !== "") editing.setTarget({ ...target, ends: fallback });
	};
	const setFrom = (from: string): void => setEnds([from, from === ends[1] ? ends[0] : ends[1]], [from, anyNeighbour]);
	const setTo = (to: string): void => setEnds([to === ends[0] ? ends[1] : ends[0], to], [anyNeighbour, to]);
	return (
		<>
			<WordChoice label={labels.linkFrom} word={ends[0]} words={words} scenario={scenario} onChange={setFrom} />
			<WordChoice label={labels.linkTo} word={ends[1]} words={words} scenario={scenario} onChange={setTo} />
			<label className="fault-buttons">
				<input
					type="checkbox"
					checked={isOneWay}
					onChange={() => editing.setTarget({ ...target, isOneWay: !isOneWay })}
				/>
				{labels.oneWay}
			</label>
		</>
	);
}

function MessageFields({
	target,
	scenario,
}: {
	target: TargetOf<"message">;
	readonly scenario: Scenario;
}): ReactElement {
	const editing = useScenarioEditing();
	const setSequence = (sequence: number): string => {
		editing.setTarget({ ...target, sequence });
		return "";
	};
	return (
		<>
			<WordChoice
				label={labels.sender}
				word={target.sender}
				words={nodeNames(scenario)}
				scenario={scenario}
				onChange={(sender) => editing.pick([sender])}
			/>
			<CountField label={labels.messageNumber} value={target.sequence} onCommit={setSequence} />
		</>
	);
}

function FieldsOf({
	template,
	scenario,
}: {
	readonly template: CommandTemplate;
	readonly scenario: Scenario;
}): ReactElement | null {
	const editing = useScenarioEditing();
	const target = pickedTargetOf(template, scenario.plan);
	switch (target.kind) {
		case "nodes":
			return <MemberList legend={labels.nodes} targets={targetsOf(template)} group={0} scenario={scenario} />;
		case "groups":
			return (
				<>
					{[...("groups" in template ? template.groups : []).entries()].map(([group, targets]) => (
						<MemberList
							key={group}
							legend={labels.group(group + 1)}
							targets={targets}
							group={group}
							groups={target.groups}
							scenario={scenario}
						/>
					))}
					<div className="fault-buttons">
						<PickButton group={target.groups.length}>
							<Plus aria-hidden="true" /> {labels.addGroup}
						</PickButton>
						<PickButton group={null}>{labels.noGroup}</PickButton>
					</div>
				</>
			);
		case "node":
			return (
				<WordChoice
					label={labels.node}
					word={target.node}
					words={targetWords(scenario)}
					scenario={scenario}
					onChange={(word) => editing.pick([word])}
				/>
			);
		case "link":
			return <LinkFields target={target} scenario={scenario} />;
		case "message":
			return <MessageFields target={target} scenario={scenario} />;
		case "none":
			return null;
	}
}

export function TargetFields({ row, scenario }: { row: TrackRow; readonly scenario: Scenario }): ReactElement | null {
	const { meaning } = row.line;
	if (meaning === null) return null;
	const target = pickedTargetOf(meaning.template, scenario.plan);
	if (target.kind === "none") return null;
	return (
		<fieldset className="fault-wide fault-targets" disabled={!canEditPart(row.line, "target")}>
			<FieldsOf template={meaning.template} scenario={scenario} />
			{target.kind !== "nodes" && target.kind !== "groups" && <PickButton />}
		</fieldset>
	);
}
