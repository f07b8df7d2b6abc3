/** The votes in the failover pair lesson drawing: the witness with its arrow, and the ballots of each server. */
import { Vote } from "lucide-react";
import type { ReactElement } from "react";
import { pairStrings } from "../../../os/pair/view/strings.ts";
import { strings } from "../../strings.ts";
import type { PairServerModel } from "./drawing-model.ts";
import { Face, Faults, type PartProps, sideOf, Target } from "./PairParts.tsx";
import "./pair-votes.css";

const labels = pairStrings.lesson;

export function Witness({ model, ...controls }: PartProps): ReactElement | null {
	if (model.witness === null) return null;
	const { node, name, status, votesFor, links } = model.witness;
	return (
		<div className="pair-witness-row">
			<Target {...controls} target={{ kind: "node", node }} className="pair-witness" node={node}>
				<Face nodeRole="witness" state={status} />
				<span>
					<strong className="pair-name">{name}</strong>
					{status === "up" ? (
						model.voterCount > 0 && <span>{votesFor === null ? labels.noVote : labels.votesFor(votesFor)}</span>
					) : (
						<span className="tone-bad">{strings.nodeStates[status]}</span>
					)}
					<Faults {...controls} node={node} />
				</span>
			</Target>
			{links.map(({ link, server, isSeparated }) => {
				const state = isSeparated ? "separated" : votesFor === server ? "vote" : "idle";
				return (
					<p key={server} className={`pair-witness-link side-${sideOf(model, server)} is-${state}`}>
						{(state !== "idle" || controls.isInteractive) && (
							<Target {...controls} target={{ kind: "link", link }} className="pair-witness-label">
								<span className="hidden-visually">
									{strings.lesson.drawing.link(server, name, strings.linkStates[isSeparated ? "cut" : "up"])}
								</span>
								{labels.witnessLink[state]}
							</Target>
						)}
					</p>
				);
			})}
		</div>
	);
}

export function Ballots({
	server: { name, voters, hasMajority, isOnLease },
	voterCount,
}: {
	readonly server: PairServerModel;
	readonly voterCount: number;
}): ReactElement {
	return (
		<div className={`pair-votes ${hasMajority ? "has-majority" : ""}`}>
			<p className="pair-tally">
				<strong>{isOnLease ? labels.onLease : labels.votes(voters.length, voterCount)}</strong>{" "}
				{!isOnLease && <span>{hasMajority ? labels.majority : labels.noMajority}</span>}
			</p>
			<ul className="pair-ballots">
				{voters.map((voter) => (
					<li key={voter}>
						<Vote aria-hidden="true" /> {voter === name ? labels.ownVote : voter}
					</li>
				))}
				{isOnLease && <li>{labels.earlierVotes}</li>}
			</ul>
		</div>
	);
}
