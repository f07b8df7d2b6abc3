/**
 * The command that starts Quorate, for printed command lines. Launchers outside a checkout set `QUORATE_COMMAND`.
 * `QUORATE_SCRIPT` is the path of the start script, in a folder where npm would not find it.
 */
export function ownCommand(environment: NodeJS.ProcessEnv = process.env): readonly string[] {
	const { QUORATE_COMMAND: command, QUORATE_SCRIPT: script } = environment;
	if (command !== undefined) return command.split(" ");
	return script === undefined ? ["npm", "run", "-s", "quorate", "--"] : ["node", script];
}
