/** The words on a player's screen. Pure. */
import { formatRunningTime } from "../../shared/time-text.ts";
import { bufferedUsOf, type FilmScreen, formatPosition } from "../../shared/view/film-screen.ts";

const notices: { readonly [phase in FilmScreen["phase"]]: (player: string) => string } = {
	idle: () => "No film is playing",
	starting: () => "Loading…",
	playing: () => "",
	stalled: () => "Buffering…",
	finished: () => "The end",
	failed: () => "The film cannot be played",
	stopped: () => "The film was stopped",
	paused: (player) => `${player} is paused`,
	down: (player) => `${player} is down`,
};

export const filmLabels = {
	title: "What the user sees",
	position: ({ positionUs, lengthUs }: FilmScreen) =>
		lengthUs === 0 ? "" : `${formatPosition(positionUs)} of ${formatPosition(lengthUs)}`,
	/** Empty while the film plays. */
	notice: ({ phase, player }: FilmScreen) => notices[phase](player),
	buffer(screen: FilmScreen) {
		const bufferedUs = bufferedUsOf(screen);
		if (bufferedUs > 0) return `${formatRunningTime(bufferedUs)} in the buffer`;
		return screen.phase === "starting" ? "The buffer is filling" : "The buffer is empty";
	},
	stalls({ phase, stallCount, waitedUs, pieceUs }: FilmScreen) {
		if (phase === "stalled") return `stopped for ${formatRunningTime(waitedUs)}`;
		if (pieceUs === 0) return "";
		return ["never stopped", "stopped once", "stopped twice"][stallCount] ?? `stopped ${stallCount} times`;
	},
	waiting: ({ positionUs, pieceUs }: FilmScreen) => `Waiting for piece ${Math.round(positionUs / pieceUs) + 1}`,
} as const;

/** For screen readers. */
export function describeFilmScreen(screen: FilmScreen, { hasBuffer = true } = {}): string {
	const state = filmLabels.notice(screen) || "The film is playing";
	const buffer = hasBuffer ? [filmLabels.buffer(screen), filmLabels.stalls(screen)] : [];
	return `${filmLabels.title}: ${[state, filmLabels.position(screen), ...buffer].filter(Boolean).join(", ")}`;
}
