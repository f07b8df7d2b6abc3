/**
 * Built-in labs that differ from their released file only in wording, with the hashes of both texts. They keep the
 * released identity, and so continue its batches. Remove a lab when its results change.
 */
export const rewordedLabs: { readonly [lab: string]: { readonly present: string; readonly released: string } } = {
	elections: {
		present: "359b6f517b74cd6e8eb4f758a654a2cfb02e39bfa5d6df023e8fdebf6595f6d7",
		released: "163a2a967934ad545bc11a088cda5ae2a64236959d5780833d6f1ba58d86d343",
	},
	"failure-detectors": {
		present: "2ab494e10d3d2fe4f1aed1060cdc7f4951738781d86725d3759135faf0725ac5",
		released: "677144785c7aba67bbb0c11a4a944ebb984b60f7904aa24e219a06cc91ec9908",
	},
	"fifty-servers": {
		present: "f3a2a080dff111d66a6692e1449ac3afee47794d86d26229cb76dc21a83b774b",
		released: "61f5033b8f63d65c5b9cbf67232fe674f182ca297d9d339368a2aca15e159210",
	},
	"front-door": {
		present: "4f76c490ecd675ba4893d824c70dddd421ce7b9d9126ede6ea6f5ec157aa6108",
		released: "52a7d2a8d09d8395f3c761fcae10ed5fa0ba1623285b4463b20fb598d3d8ee22",
	},
	leaderless: {
		present: "dc59c8bfa54e5fc54f9df67253fca5ccb86016873d91ff9ed2be7ee19dcbc4e7",
		released: "baa4d25affb23e5d8d24abfd8b45cdad112532e24bb5fbb0a35c7f99cbe941db",
	},
	misbehaving: {
		present: "77512b0202b8ccbe0640b78a14a92de5b4375187058c16ef5b0ad2e688b3df00",
		released: "200400a8570835c581b2bf63dc85095db616002d8f0f510760c217a04ee1e81c",
	},
	"mutual-exclusion": {
		present: "c46975dfebc6fd76a6abb9a6554b534f1671968d56cf74974d3392cf597b861b",
		released: "1fa45bef36197aad207f02afd585663cb3bcb472e9a73ffb04c1caad13faafcf",
	},
	"quorum-of-three": {
		present: "c6167c35bb8106a99b038d82a91fbe6c18dc45dc1b9812ed3d0da9d88bd60b5e",
		released: "17aefcead06b008aeb60c595f938fbe90b8aca4d9e9ccd8b4514477df241ce8d",
	},
	"split-brain": {
		present: "3883e47855ef45fbc452ba4e21fadcf395fe6dcd5d526d75bbf40f28258b0aeb",
		released: "4f6de13896b1b8238ae54ea1273cb37fa8ce278b001dd584dab911a2962d5d30",
	},
	tickets: {
		present: "bcfecba898cb8f9e21b3cc2da7be907661c36b8675616b194db3330eba851c38",
		released: "c8c7b1fcbd1344e17d276eab0eed5e2f0753e73f5d9a99bdb1966d93ba63b231",
	},
};
