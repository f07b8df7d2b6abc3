/** The parts of a picker of material, which courses and assignments share: a search, and the offers to tick. */

import type { ReactElement } from "react";
import { createWordFilter } from "../../../shared/text/word-filter.ts";
import type { CourseItem } from "../../../teaching/course/course.ts";
import { ownFirst, positionOnPath } from "../../../teaching/lesson/lesson-order.ts";
import { strings } from "../../strings.ts";

const labels = strings.coursePlan;

export interface Offer {
	readonly item: CourseItem;
	readonly remark: string;
}

interface Listed extends Pick<CourseItem, "id" | "title"> {
	readonly isOwn?: true | undefined;
}

interface ListedLesson extends Listed {
	readonly number: number | null;
	readonly isExercise?: true | undefined;
	readonly isDesign?: true | undefined;
}

const libraryRemarks = ({ id, isOwn }: Listed): readonly string[] => (isOwn ? [id, strings.building.inLibrary] : []);

export function labOffers(labs: readonly Listed[]): readonly Offer[] {
	return ownFirst(labs).map((lab) => ({
		item: { kind: "lab", id: lab.id, title: lab.title },
		remark: libraryRemarks(lab).join(" · "),
	}));
}

export function lessonOffers(lessons: readonly ListedLesson[]): readonly Offer[] {
	const describeKind = ({ id, isExercise, isDesign }: ListedLesson): string => {
		if (isDesign) return strings.making.designTask;
		return isExercise ? strings.making.exercise : labels.lessonNumber(positionOnPath(lessons, id));
	};
	return ownFirst(lessons).map((lesson) => ({
		item: { kind: "lesson", id: lesson.id, title: lesson.title },
		remark: [...libraryRemarks(lesson), describeKind(lesson)].join(" · "),
	}));
}

interface OfferSearchProps {
	readonly query: string;
	onChange(query: string): void;
}

export function OfferSearch({ query, onChange }: OfferSearchProps): ReactElement {
	return (
		<input
			className="input"
			type="search"
			aria-label={labels.search}
			placeholder={labels.search}
			value={query}
			onChange={({ target }) => onChange(target.value)}
			// Enter would submit a form around the picker.
			onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
		/>
	);
}

interface OfferListProps {
	readonly offers: readonly Offer[];
	readonly query: string;
	isTicked(item: CourseItem): boolean;
	onTick(item: CourseItem, isTicked: boolean): void;
}

export function OfferList({ offers, query, isTicked, onTick }: OfferListProps): ReactElement {
	const matches = createWordFilter(query);
	const found = offers.filter(({ item, remark }) => matches(`${item.id} ${item.title} ${remark}`));
	return (
		<>
			{found.map(({ item, remark }) => (
				<label key={item.id} className="course-offer">
					<input type="checkbox" checked={isTicked(item)} onChange={({ target }) => onTick(item, target.checked)} />
					<span>
						{item.title} <small className="soft">{remark}</small>
					</span>
				</label>
			))}
			{found.length === 0 && offers.length > 0 && <p className="soft">{labels.nothingFound}</p>}
		</>
	);
}
