/** Paints the last lines of a terminal, which the window shows as HTML. Pure. */
import { areaOf, type Box } from "../../../../drawing/geometry/boxes.ts";
import { palettes } from "../../../../drawing/palette.ts";
import type { Surface } from "../../../../drawing/surface.ts";
import { splitGraphemes } from "../../../../drawing/text/fit.ts";
import { hasFailed, outputOf, rootDirectory, type TerminalLine } from "../../../../os/shell/view/transcript.ts";
import { withoutVersion } from "../../../../shared/shell/file-version.ts";
import { typedExcerpt } from "../../../../shared/text/screen-text.ts";
import { formatLineDuration, formatRunningTime } from "../../../../shared/time-text.ts";
import { terminalStrings as labels } from "../../../views/shell/strings.ts";
import type { TerminalMoment } from "./terminal-moment.ts";

export const terminalWidthPx = 380;
/** As in the window, whatever the theme. */
const palette = palettes.dark;
const font = { sizePx: 15, isMono: true };
const asideFont = { sizePx: 13 };
const rowPx = 21;
const barPx = 36;
const paddingPx = 12;
const cornerPx = 10;
const tabColumns = 8;

interface Row {
	readonly text: string;
	readonly fill: string;
	readonly isTyped?: boolean;
	/** The length of the prompt at its start. */
	readonly signLength?: number;
	readonly aside?: { readonly text: string; readonly fill: string } | undefined;
}

/** Breaks after spaces, and inside a word only if it is longer than a row. Keeps the spaces that align a table. */
function breakLine(line: string, columns: number): readonly string[] {
	const rows: string[][] = [[]];
	for (const word of line.replace(/([^\t]*)\t/g, (_, cell: string) => padToTab(cell)).split(/(?<= )(?=[^ ])/)) {
		const length = splitGraphemes(word.trimEnd()).length;
		const usedCount = rows.at(-1)?.length ?? 0;
		if (length <= columns && usedCount + length > columns) rows.push([]);
		for (const character of splitGraphemes(word)) {
			if (character !== " " && (rows.at(-1)?.length ?? 0) >= columns) rows.push([]);
			rows.at(-1)?.push(character);
		}
	}
	return rows.map((row) => row.slice(0, columns).join(""));
}

const breakText = (text: string, columns: number): readonly string[] =>
	text.split("\n").flatMap((line) => breakLine(line, columns));

const padToTab = (cell: string): string => cell + " ".repeat(tabColumns - (cell.length % tabColumns));
const signOf = (directory: string): string => (directory === rootDirectory ? "" : `${directory} `) + labels.prompt;

function asideOf({ phase, atUs: latestUs, durationUs }: TerminalLine, atUs: number): Row["aside"] {
	const sinceUs = latestUs - durationUs;
	if (phase === "queued") return { text: labels.queued, fill: palette.quiet };
	if (phase === "running")
		return { text: `${labels.waiting} ${formatRunningTime(Math.max(0, atUs - sinceUs))}`, fill: palette.warning };
	if (phase === "lost" || durationUs === 0) return undefined;
	return { text: formatLineDuration(durationUs), fill: palette.quiet };
}

/** @param columns the number of characters that fit in a row */
function terminalRows(
	{ laptop, transcript, notice }: TerminalMoment,
	{ atUs, columns }: { readonly atUs: number; readonly columns: number },
): readonly Row[] {
	const plain = (text: string, fill: string): readonly Row[] =>
		text === "" ? [] : breakText(text.replace(/\n$/, ""), columns).map((row) => ({ text: row, fill }));
	const typed = (sign: string, line: string, aside?: Row["aside"]): readonly Row[] => {
		const rows = breakText(`${sign} ${line}`, columns).map((text) => ({ text, fill: palette.ink, isTyped: true }));
		const hasRoom = aside === undefined || (rows.at(-1)?.text.length ?? 0) + aside.text.length <= columns;
		const all = hasRoom ? rows : [...rows, { text: "", fill: palette.ink }];
		return all.map((row, index) => ({
			...row,
			signLength: index === 0 ? sign.length : 0,
			aside: index === all.length - 1 ? aside : undefined,
		}));
	};
	const rowsOf = (line: TerminalLine): readonly Row[] => {
		return [
			...(line.isResult === true
				? []
				: typed(signOf(line.typedIn), typedExcerpt(withoutVersion(line.line)), asideOf(line, atUs))),
			...plain(outputOf(line), hasFailed(line) && line.status === undefined ? palette.bad : palette.soft),
			...plain(hasFailed(line) && line.status !== undefined ? labels.exitStatus(line.status) : "", palette.bad),
			...plain(line.phase === "lost" ? labels.lost(laptop) : "", palette.bad),
		];
	};
	const history = transcript.rows.flatMap((row) =>
		row.kind === "line"
			? rowsOf(row.line)
			: [...plain(labels.script(row.lines.length), palette.quiet), ...row.lines.slice(-1).flatMap(rowsOf)],
	);
	const prompt = notice === "" && !transcript.isBusy ? typed(signOf(transcript.directory), "") : [];
	return [...history, ...plain(notice, palette.warning), ...prompt];
}

export function paintTerminal(
	surface: Surface,
	terminal: TerminalMoment,
	{ box, atUs }: { readonly box: Box; readonly atUs: number },
): void {
	const [left, right] = [box.left + paddingPx, box.right - paddingPx];
	surface.rect(areaOf(box, cornerPx), { fill: palette.surface, stroke: palette.line });
	surface.text(labels.title, { x: left, y: box.top + barPx * 0.66, sizePx: 16, weight: 650, fill: palette.ink });
	surface.lines([[box.left, box.top + barPx, box.right, box.top + barPx]], { stroke: palette.line });
	const columns = Math.floor((right - left) / surface.widthOf("0", font));
	const rowCount = Math.floor((box.bottom - box.top - barPx - paddingPx) / rowPx);
	surface.clipped(areaOf(box, cornerPx), () => {
		for (const [index, row] of terminalRows(terminal, { atUs, columns }).slice(-rowCount).entries()) {
			const { text, fill, isTyped, signLength = 0, aside } = row;
			const style = { ...font, weight: isTyped ? 600 : 400, y: box.top + barPx + (index + 1) * rowPx };
			const sign = text.slice(0, signLength);
			surface.text(sign, { ...style, x: left, fill: palette.good });
			surface.text(text.slice(signLength), { ...style, x: left + surface.widthOf(sign, style), fill });
			if (aside) surface.text(aside.text, { ...asideFont, x: right, y: style.y, anchor: "end", fill: aside.fill });
		}
	});
}
