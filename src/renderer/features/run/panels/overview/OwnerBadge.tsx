/** Says whose a fault is: "You" or "Lab". The two also differ in shape. */
import type { ReactElement } from "react";
import type { CommandOwner } from "../../../../../shared/command/command-owners.ts";
import { strings } from "../../../../strings.ts";

export function OwnerBadge({ owner }: { readonly owner: CommandOwner | null | undefined }): ReactElement | null {
	return owner ? <span className={`owner-badge is-${owner}`}>{strings.overview.owners[owner]}</span> : null;
}
