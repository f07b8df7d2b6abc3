/** The tool in use, which depends on both the armed tool and the picked nodes. */
import { useRun, useRunState } from "../../../parts/context.ts";
import { useStore } from "../../../state/store.ts";
import type { Tool } from "../state/commands/tool.ts";

export function useTool(): Tool {
	const { selection } = useRun();
	useRunState((state) => state.picked.size > 0);
	return useStore(selection.tools, () => selection.tool);
}
