/** Serialisable data without object identity, as used in messages, files and attributes. */
export type PlainValue =
	| null
	| boolean
	| number
	| string
	| Uint8Array
	| readonly PlainValue[]
	| { readonly [key: string]: PlainValue };
