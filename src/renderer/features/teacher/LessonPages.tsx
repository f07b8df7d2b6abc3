/** Lists the lessons, and shows the teacher's page of the selected one for printing or saving. */
import { Code, Download, DraftingCompass, LoaderCircle, Printer } from "lucide-react";
import { type ReactElement, useRef, useState } from "react";
import type { LessonSummary } from "../../../teaching/lesson/lesson.ts";
import type { LessonFormat } from "../../../teaching/lesson/lesson-formats.ts";
import { ownFirst, positionOnPath } from "../../../teaching/lesson/lesson-order.ts";
import { useApp } from "../../parts/context.ts";
import { checkFrameAllows } from "../../shell/frame-limits.ts";
import { useStore } from "../../state/store.ts";
import { userLanguage } from "../../state/user-language.ts";
import { strings } from "../../strings.ts";
import { useListedLessons } from "../start/use-listed-lessons.ts";
import { PrintPreview } from "./PrintPreview.tsx";

const labels = strings.teacher;

interface Preview {
	readonly lesson: LessonSummary;
	/** Null while the export is in progress. */
	readonly exported: { readonly ticket: string; readonly page: string } | null;
}

/** The list is longer than the window, and the page stands beside its first entries. */
const scrollIntoView = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: "nearest" });

export function LessonPages(): ReactElement {
	const app = useApp();
	const lessons = ownFirst(useListedLessons());
	const allLessons = useStore(app.store, (state) => state.allLessons);
	const [preview, setPreview] = useState<Preview | null>(null);
	/** Id of the most recently selected lesson; replies for earlier selections are ignored. */
	const selectedIdRef = useRef("");
	const exportLesson = (lesson: string, format: LessonFormat) =>
		app.attempt(app.client.call("lessons.export", { lesson, language: userLanguage(), format }));
	const showPreview = async (lesson: LessonSummary): Promise<void> => {
		selectedIdRef.current = lesson.id;
		app.lessonEditors.suggestedId = lesson.id;
		setPreview({ lesson, exported: null });
		const exported = await exportLesson(lesson.id, "page");
		if (selectedIdRef.current === lesson.id) setPreview(exported === undefined ? null : { lesson, exported });
	};
	return (
		<div className="teacher-body">
			<nav className="teacher-lessons" aria-labelledby="teacher-lessons">
				<h2 id="teacher-lessons">{labels.lessons}</h2>
				<ol className="rows">
					{lessons.map((lesson) => (
						<li key={lesson.id}>
							<button
								type="button"
								className="shelf-row"
								aria-current={preview?.lesson.id === lesson.id ? "true" : undefined}
								onClick={() => void showPreview(lesson)}
							>
								<b className="number">
									{lesson.isDesign ? (
										<DraftingCompass aria-hidden="true" />
									) : lesson.isExercise ? (
										<Code aria-hidden="true" />
									) : (
										positionOnPath(allLessons, lesson.id)
									)}
								</b>
								<span>{lesson.title}</span>
							</button>
						</li>
					))}
				</ol>
			</nav>
			{preview === null ? (
				<p className="teacher-hint">{labels.select}</p>
			) : (
				<section
					key={preview.lesson.id}
					ref={scrollIntoView}
					className="teacher-sheet"
					aria-label={labels.page(preview.lesson.title)}
				>
					{preview.exported === null ? (
						<p className="teacher-hint" role="status">
							<LoaderCircle className="turning" aria-hidden="true" /> {labels.preparing}
						</p>
					) : (
						<>
							<PageBar
								ticket={preview.exported.ticket}
								exportAs={(format) => exportLesson(preview.lesson.id, format)}
							/>
							<PrintPreview html={preview.exported.page} />
						</>
					)}
				</section>
			)}
		</div>
	);
}

interface PageBarProps {
	/** Download ticket of the displayed page. */
	readonly ticket: string;
	readonly exportAs: (format: LessonFormat) => Promise<{ readonly ticket: string } | undefined>;
}

function PageBar({ ticket, exportAs }: PageBarProps): ReactElement {
	const app = useApp();
	const [savingFormat, setSavingFormat] = useState<LessonFormat | null>(null);
	const save = async (format: LessonFormat): Promise<void> => {
		if (savingFormat !== null) return;
		setSavingFormat(format);
		const file = format === "page" ? { ticket } : await exportAs(format);
		if (file !== undefined) await app.save(file.ticket);
		setSavingFormat(null);
	};
	const print = (): void => (checkFrameAllows("print", app.messages) ? window.print() : undefined);
	const saveButton = (format: LessonFormat, label: string, title?: string): ReactElement => (
		<button
			type="button"
			className="button"
			title={title}
			aria-busy={savingFormat === format}
			onClick={() => void save(format)}
		>
			{savingFormat === format ? (
				<LoaderCircle className="turning" aria-hidden="true" />
			) : (
				<Download aria-hidden="true" />
			)}{" "}
			{label}
		</button>
	);
	return (
		<div className="teacher-bar">
			<button type="button" className="button primary" onClick={print}>
				<Printer aria-hidden="true" /> {labels.print}
			</button>
			{saveButton("page", labels.savePage)}
			{saveButton("moodle", labels.moodle)}
			{saveButton("qti", labels.qti, labels.qtiAbout)}
		</div>
	);
}
