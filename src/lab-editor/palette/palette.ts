/** The parts and services that the editor's palette offers, and their defaults. Pure. */
import type { PartKind } from "../model.ts";
import { starterPath } from "./program-template.ts";

export const starterService = `./${starterPath}`;

/** Web servers call the nodes with this role to which they are linked. A balancer does not use them by default. */
export const backendRole = "backend";

export interface PalettePart {
	readonly kind: PartKind;
	readonly label: string;
	readonly summary: string;
	/** Further terms by which the palette finds the part. */
	readonly keywords: readonly string[];
	/** Selects the symbol, and is the `role` of a new node. */
	readonly role: string;
	/** The first part of generated names. */
	readonly stem: string;
	/** Whether the first such part already gets a number. */
	readonly isNumbered: boolean;
	readonly service?: string;
}

export const paletteParts: readonly PalettePart[] = [
	{
		kind: "client",
		label: "Client",
		summary: "Sends requests to the server, balancer or database that you link it to.",
		keywords: ["user", "visitor", "workload"],
		role: "client",
		stem: "crowd",
		isNumbered: false,
		service: "crowd",
	},
	{
		kind: "balancer",
		label: "Balancer",
		summary: "Shares requests among the web servers.",
		keywords: ["load balancer", "reverse proxy"],
		role: "balancer",
		stem: "balancer",
		isNumbered: false,
		service: "balancer",
	},
	{
		kind: "server",
		label: "Server",
		summary: "One web server.",
		keywords: ["node"],
		role: "web",
		stem: "web",
		isNumbered: true,
		service: "web-server",
	},
	{
		kind: "backend",
		label: "Backend service",
		summary: "A server that other servers call. Link it to them.",
		keywords: ["microservice", "dependency", "API", "retries", "connection pool", "circuit breaker"],
		role: backendRole,
		stem: "backend",
		isNumbered: false,
		service: "web-server",
	},
	{
		kind: "database",
		label: "Database",
		summary: "Stores the data of the servers that you link to it.",
		keywords: ["SQL", "PostgreSQL", "MySQL", "key-value store"],
		role: "database",
		stem: "db",
		isNumbered: true,
		service: "db-server",
	},
	{
		kind: "raft",
		label: "Raft database",
		summary: "One Raft server. Several of them form a cluster. Web servers cannot use it.",
		keywords: ["replica", "key-value store"],
		role: "database",
		stem: "db",
		isNumbered: true,
		service: "store",
	},
	{
		kind: "monitor",
		label: "Monitor",
		summary: "Pings the nodes that you link it to.",
		keywords: ["round-trip time", "health check"],
		role: "monitor",
		stem: "monitor",
		isNumbered: false,
		service: "ping",
	},
	{
		kind: "switch",
		label: "Switch",
		summary: "Forwards messages between its links.",
		keywords: ["router", "hub", "network"],
		role: "switch",
		stem: "switch",
		isNumbered: false,
	},
	{
		kind: "group",
		label: "Server group",
		summary: "Three equal web servers. You can change their number.",
		keywords: ["pool", "cluster"],
		role: "web",
		stem: "web",
		isNumbered: false,
		service: "web-server",
	},
	{
		kind: "program",
		label: "Your own program",
		summary: "Three nodes that run JavaScript that you write.",
		keywords: ["code", "TypeScript", "custom protocol"],
		role: "node",
		stem: "node",
		isNumbered: false,
		service: starterService,
	},
	{
		kind: "region",
		label: "Region",
		summary: "A place whose nodes are close to each other.",
		keywords: ["data centre", "data center", "datacenter", "zone", "site", "WAN"],
		role: "region",
		stem: "region",
		isNumbered: true,
	},
];

/** Services that answer web requests. A node can run only one of them. */
export const webServices: readonly string[] = ["balancer", "web-server", "cart-server"];

/** By the service of a database's servers: its client. */
export const clientByDatabase: ReadonlyMap<string, string> = new Map([
	["store", "store-load"],
	["db-server", "db-client"],
]);
