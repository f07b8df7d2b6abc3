/** Formats an event for the terminal as time, marker and text. The marker conveys the severity without colour. */
import { screenText } from "../../../shared/text/screen-text.ts";
import { formatTimestamp } from "../../../shared/time-text.ts";
import type { EventLine } from "../../simulation/cluster-protocol.ts";
import { printable } from "../format.ts";
import type { Terminal } from "../terminal.ts";

const markers: { readonly [tone in EventLine["tone"]]: string } = { fault: "x", warning: "!", note: "·" };

const outputIndent = " ".repeat(19);

export function indentOutput(text: string): string {
	const lines = screenText(text.replace(/\n$/, "")).split("\n");
	return lines.map((line) => outputIndent + line.split("\t").map(printable).join("\t")).join("\n");
}

export function eventLineText(terminal: Terminal, { atUs, tone, text, output }: EventLine): string {
	const line = `${formatTimestamp(atUs).padStart(13)}  ${markers[tone]} ${printable(output?.heading ?? text)}`;
	if (output !== undefined) return `${line}\n${indentOutput(output.text)}`;
	switch (tone) {
		case "fault":
			return terminal.style(line, "red");
		case "warning":
			return terminal.style(line, "yellow");
		default:
			return line;
	}
}

export function omittedText(omitted: number): string {
	return `${" ".repeat(15)}… ${omitted} more. To list every event, save the run and use \`quorate replay\`.`;
}
