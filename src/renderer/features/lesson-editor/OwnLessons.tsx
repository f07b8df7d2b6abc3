/** The teacher's saved lessons, also those that cannot be used, with their actions. */
import { Pencil, TriangleAlert } from "lucide-react";
import type { ReactElement } from "react";
import { useApp } from "../../parts/context.ts";
import { useStore } from "../../state/store.ts";
import { strings } from "../../strings.ts";
import { DeleteButton, DeletedList } from "../start/MaterialTrash.tsx";
import { useListedLessons } from "../start/use-listed-lessons.ts";

const labels = strings.building;

export function OwnLessons(): ReactElement {
	const app = useApp();
	const usable = useListedLessons().flatMap(({ id, title, isOwn }) => (isOwn ? { id, title, isUsable: true } : []));
	const invalid = useStore(app.store, (state) => state.invalidLessons).flatMap(({ lesson }) =>
		lesson === undefined ? [] : { id: lesson, title: lesson, isUsable: false },
	);
	const lessons = [...usable, ...invalid];
	return (
		<>
			{lessons.length > 0 && (
				<section className="own-labs" aria-labelledby="own-lessons-title">
					<h2 id="own-lessons-title">{labels.ownLessons}</h2>
					<ul className="rows">
						{lessons.map(({ id, title, isUsable }) => (
							<li key={id}>
								<button
									type="button"
									className="shelf-row"
									title={labels.editLab(title)}
									onClick={() => void app.lessonEditors.open({ kind: "library", id })}
								>
									{isUsable ? (
										<Pencil aria-hidden="true" />
									) : (
										<TriangleAlert className="tone-warning" aria-hidden="true" />
									)}
									<span>
										<strong>{title}</strong>
										<small>{isUsable ? id : labels.hasErrors}</small>
									</span>
								</button>
								<DeleteButton kind="lesson" id={id} title={title} />
							</li>
						))}
					</ul>
				</section>
			)}
			<DeletedList kind="lesson" />
		</>
	);
}
