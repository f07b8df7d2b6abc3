/** The fields of a late penalty and a grace period, for an assignment or a course. */
import { type ReactElement, useState } from "react";
import { type LatePenalty, type LateRule, markingLimits, parsePoints } from "../../../teaching/marking/records.ts";
import { parseGracePeriod } from "../../../teaching/marking/rules.ts";
import { strings } from "../../strings.ts";
import { PointsInput } from "./PointsField.tsx";

const labels = strings.marking.rules;
const suggestedPenalty = { amount: 10, unit: "percent" } as const;

interface LateRuleFieldsProps {
	readonly rule: LateRule;
	change(rule: LateRule): void;
}

export function LateRuleFields({ rule, change }: LateRuleFieldsProps): ReactElement {
	// An amount of 0 is no penalty, but its field must stay while the teacher retypes it.
	const [isTyping, setTyping] = useState(false);
	const penalty = rule.latePenalty?.amount === 0 && !isTyping ? null : rule.latePenalty;
	const changePenalty = (latePenalty: LatePenalty | null): void => {
		setTyping(latePenalty !== null);
		change({ ...rule, latePenalty });
	};
	const changeKind = (per: LatePenalty["per"] | "none"): void =>
		changePenalty(per === "none" ? null : { ...(penalty ?? suggestedPenalty), per });
	return (
		<>
			<div className="marking-actions">
				<select
					className="select"
					aria-label={labels.penalty}
					value={penalty?.per ?? "none"}
					onChange={({ target }) => changeKind(target.value as LatePenalty["per"] | "none")}
				>
					{Object.entries(labels.penaltyKinds).map(([value, label]) => (
						<option key={value} value={value}>
							{label}
						</option>
					))}
				</select>
				{penalty !== null && (
					<>
						<PointsInput
							label={labels.amount}
							given={penalty.amount || null}
							pointsMax={penalty.unit === "percent" ? 100 : markingLimits.points}
							change={(amount) => changePenalty({ ...penalty, amount: amount ?? 0 })}
						/>
						<select
							className="select"
							aria-label={labels.unit}
							value={penalty.unit}
							onChange={({ target }) => changePenalty({ ...penalty, unit: target.value as LatePenalty["unit"] })}
						>
							{Object.entries(labels.units).map(([value, label]) => (
								<option key={value} value={value}>
									{label}
								</option>
							))}
						</select>
					</>
				)}
			</div>
			<div className="marking-actions">
				<PointsInput
					label={labels.grace}
					given={rule.graceMinutes || null}
					pointsMax={markingLimits.graceMinutes}
					parse={(text) => parsePoints(text) ?? parseGracePeriod(text)}
					change={(minutes) => change({ ...rule, graceMinutes: minutes ?? 0 })}
				/>
				<small className="soft">{labels.graceHint}</small>
			</div>
		</>
	);
}
