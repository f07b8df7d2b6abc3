/** The roles of the nodes that stand for a system's users. Pure. */

export const clientRoles: readonly string[] = ["client", "laptop"];
