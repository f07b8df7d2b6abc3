/** The user's own labs and unsaved drafts, with their actions. */

import { FilePen, Pencil, Play, TriangleAlert } from "lucide-react";
import { type ReactElement, useEffect } from "react";
import { useApp } from "../../parts/context.ts";
import { LabOptionsButton } from "../../parts/LabOptionsButton.tsx";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import type { ListedDraft } from "../lab-editor/state/editors.ts";
import { DeleteButton, DeletedList, TrashButton } from "./MaterialTrash.tsx";
import { formatDate } from "./SessionRow.tsx";
import { ClusterThumbnail } from "./Thumbnail.tsx";

const labels = strings.building;

/** @param isHiddenIfEmpty otherwise an empty list says how to fill it */
export function OwnLabs({ isHiddenIfEmpty = false }: { readonly isHiddenIfEmpty?: boolean }): ReactElement {
	const app = useApp();
	const labs = useStore(app.store, (state) => state.labs).filter(({ isOwn }) => isOwn);
	const invalid = useStore(app.store, (state) => state.invalidLabs).flatMap(({ lab }) => lab ?? []);
	const isEmpty = labs.length + invalid.length === 0;
	if (isEmpty && isHiddenIfEmpty) return <DeletedList kind="lab" />;
	return (
		<section className="own-labs" aria-labelledby="own-labs-title">
			<h2 id="own-labs-title">{labels.ownLabs}</h2>
			{isEmpty ? (
				<p className="soft">{labels.noOwnLabs}</p>
			) : (
				<ul className="rows">
					{labs.map((lab) => (
						<li key={lab.id}>
							<button
								type="button"
								className="shelf-row"
								title={labels.runLab(lab.title)}
								onClick={() => void app.freePlay.openCard(lab.id)}
							>
								<ClusterThumbnail cluster={lab.cluster} />
								<span>
									<strong>{lab.title}</strong>
									<small>{lab.id}</small>
								</span>
								<span className="row-go">
									<Play size={16} aria-hidden="true" /> {strings.freePlay.title}
								</span>
							</button>
							<LabOptionsButton lab={lab} />
							<LabButtons id={lab.id} title={lab.title} />
						</li>
					))}
					{invalid.map((id) => (
						<li key={id}>
							<button
								type="button"
								className="shelf-row"
								onClick={() => void app.editors.open({ kind: "library", lab: id })}
							>
								<TriangleAlert className="tone-warning" aria-hidden="true" />
								<span>
									<strong>{id}</strong>
									<small>{labels.hasErrors}</small>
								</span>
							</button>
							<LabButtons id={id} title={id} />
						</li>
					))}
				</ul>
			)}
			<DeletedList kind="lab" />
		</section>
	);
}

function LabButtons({ id, title }: { readonly id: string; readonly title: string }): ReactElement {
	const { editors } = useApp();
	return (
		<>
			<button
				type="button"
				className="button"
				aria-label={labels.editLab(title)}
				onClick={() => void editors.open({ kind: "library", lab: id })}
			>
				<Pencil aria-hidden="true" /> {labels.edit}
			</button>
			<DeleteButton kind="lab" id={id} title={title} />
		</>
	);
}

export function Drafts(): ReactElement | null {
	const { editors } = useApp();
	const drafts = useStore(editors.store, (state) => state.drafts);
	useEffect(() => void editors.refreshDrafts(), [editors]);
	return (
		<DraftList
			drafts={drafts}
			onOpen={({ draft, lab }) =>
				void editors.restore({ draft, source: lab === null ? null : { kind: "library", lab } })
			}
			onDiscard={(listed) => void editors.discardDraft(listed)}
		/>
	);
}

interface DraftListProps<Draft> {
	readonly drafts: readonly Draft[];
	onOpen(draft: Draft): void;
	onDiscard(draft: Draft): void;
}

export function DraftList<Draft extends Omit<ListedDraft, "lab">>({
	drafts,
	onOpen,
	onDiscard,
}: DraftListProps<Draft>): ReactElement | null {
	if (drafts.length === 0) return null;
	return (
		<section className="own-labs" aria-labelledby="drafts-title">
			<h2 id="drafts-title">{labels.drafts}</h2>
			<ul className="rows">
				{drafts.map((listed) => (
					<li key={listed.draft}>
						<button
							type="button"
							className="shelf-row"
							title={labels.continueDraft(listed.title)}
							onClick={() => onOpen(listed)}
						>
							<FilePen aria-hidden="true" />
							<span>
								<strong>{listed.title}</strong>
								<small>{formatDate(listed.changedMs)}</small>
							</span>
						</button>
						<TrashButton label={labels.discardDraft(listed.title)} onClick={() => onDiscard(listed)} />
					</li>
				))}
			</ul>
		</section>
	);
}
