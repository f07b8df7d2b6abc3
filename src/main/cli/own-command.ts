/** The command that starts Quorate, for printed command lines. Launchers outside a checkout set `QUORATE_COMMAND`. */
export function ownCommand({ QUORATE_COMMAND: configured }: NodeJS.ProcessEnv = process.env): readonly string[] {
	return configured === undefined ? ["npm", "run", "-s", "quorate", "--"] : configured.split(" ");
}
