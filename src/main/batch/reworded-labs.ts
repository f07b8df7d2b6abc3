/**
 * Built-in labs whose scenario gives the results of their released file, with the hashes of both texts. They keep the
 * released identity, and so continue its batches. Remove a lab when its results change. The hashes leave out
 * the sections `drawing` and `card`.
 */
export const rewordedLabs: { readonly [lab: string]: { readonly present: string; readonly released: string } } = {
	"bank-snapshot": {
		present: "4c32af93799b70197bd06cbee2c4c768c5cb1c27e96437946d7df7aa950ebfcb",
		released: "c5f59a59275641b505200f7a6a4529aef60f14707314dcdd44f6e4363d07610e",
	},
	"budget-pdf": {
		present: "79bfb1ad0232c513d24e787331d322169acefc35d56dd78f23a2df03b8e08d34",
		released: "eca7062d478243e164320bce177e2d4cef8541675f9d91d4af547ea9c789cb82",
	},
	"causal-broadcast": {
		present: "d40c539e13ee16c9b83d964e24dd28fda00a6c708d4d0cd481c6d5a2e80458f2",
		released: "852ae899f5853b4288827d3085a317c82e642fa8251d5185135d24f4c2a2fa0d",
	},
	"clock-sync": {
		present: "26ad31320e2c105e93be7124219ad4d239f5ffd575921d9db71ae0966becceff",
		released: "906b75737371ac26ba175e6d75794deadeb52e7d6a66afbec5f20c1d40b241d7",
	},
	deadlock: {
		present: "603f7b97587302bf5bc1b2275557d9c3a14b9f615fea1c0618217df5b11f1673",
		released: "762f34a64d3c3394c79a6ea4b471bd1f7ba20b00f096e079d7db56dd20425839",
	},
	elections: {
		present: "b364e2d4c0c04cecce46ae6696b8210a8f7cf7758bb4994a6090c06bc84b1dd4",
		released: "163a2a967934ad545bc11a088cda5ae2a64236959d5780833d6f1ba58d86d343",
	},
	"failure-detectors": {
		present: "93b8e9c79314509568b3f3008eb03767e7401aab04aef2420bfbb0482b3bddda",
		released: "677144785c7aba67bbb0c11a4a944ebb984b60f7904aa24e219a06cc91ec9908",
	},
	"fifty-servers": {
		present: "066651d1312c1f47158c08ae96887ac5f3c7487c46db6247636cda418063967a",
		released: "61f5033b8f63d65c5b9cbf67232fe674f182ca297d9d339368a2aca15e159210",
	},
	"front-door": {
		present: "b1967b524d2340d26a0575fe9eb32562109de4fd91dad585d7f209eb8bb8b41f",
		released: "52a7d2a8d09d8395f3c761fcae10ed5fa0ba1623285b4463b20fb598d3d8ee22",
	},
	gossip: {
		present: "72e66506bd91a5ac5bbdd3d4b428ddaedac90f1e14a9de55c9b92f37ca9acc5c",
		released: "b5e08c2d918725f280e219cceeb116117df77a16abfb68991a8355c13c2692c7",
	},
	"leader-election": {
		present: "6730906d0b1d69c9c089ec1091937e14d9a5ad1ba245f5b2f971c8878d2367c7",
		released: "41c07d9bb509cbca17275982cc7e015a8ee757f98ca9548f5c10a1ca32d6cdfd",
	},
	leaderless: {
		present: "c641eb202c0a9f3fe3e4b703cb85385242191d969cb4a3c3c361e82a9ab90865",
		released: "baa4d25affb23e5d8d24abfd8b45cdad112532e24bb5fbb0a35c7f99cbe941db",
	},
	misbehaving: {
		present: "ea38de2cc80833bd13255e9ccdf1b8e98b639f57febb5883f2fef2b8d02059ac",
		released: "200400a8570835c581b2bf63dc85095db616002d8f0f510760c217a04ee1e81c",
	},
	"movie-night": {
		present: "391ff6b4c194823fc94738d1f087920afc11bfea6624dde90804bbdba79da18e",
		released: "52a8f74df1a010949a8aaa6f6f158d42a6b41360f30c959565d4f9dd318bb88e",
	},
	"mutual-exclusion": {
		present: "0c40bc5b130fd82d2e07828489e3da08a537188f9eed7e196d74d2fba47d8f23",
		released: "1fa45bef36197aad207f02afd585663cb3bcb472e9a73ffb04c1caad13faafcf",
	},
	"one-box-or-many": {
		present: "c9c1a59eee24a9d1c0bed918e1c8f20c253fa4d8612c978e8dd123bb5ec50208",
		released: "f36bba9a0d681069295626340a81eafee7ebf7a01f0244b8b18fd0fd41f10be5",
	},
	ping: {
		present: "0ce10a7d16e760b99f6513827accb129e96f1454c8915c94e24c6a74301bffec",
		released: "3d6d12d58b67403e5360800b396cfd7c50e439734533b408d7e88d0996ab77b4",
	},
	"quorum-of-three": {
		present: "adc847b0e09a66151eb3e01cc0035908651189e277ff816aef53f31f4761b4cb",
		released: "17aefcead06b008aeb60c595f938fbe90b8aca4d9e9ccd8b4514477df241ce8d",
	},
	"server-on-fire": {
		present: "8311c11d0767608df82757fba0bf9fb2ff6f3e94bb77537ad6bbbd8e656bccda",
		released: "a1b69cacaa3c1892841f9e6bdaf724ca9c4bcead124dccd3ffe776750239c83b",
	},
	"shopping-cart": {
		present: "5ee6ee99bb1a11c9430dd0584d5ce666faf2e3707833842952b368b8e0484252",
		released: "96951c2bba7bcfae4f9edca837ab6aa44046aa867f353e6cf1ebec51ca1bbffd",
	},
	"slowest-answer": {
		present: "d3470c96b0145f4a6ffc988450b1d6cafa8b78abb0830c27278d3fd3d663060b",
		released: "40e6af2a0998129328a8e7692c59d75d2025b601eb95749edb8681d01d2a9dc4",
	},
	"split-brain": {
		present: "0ee4e4cc4df75d085215c0b40352f6470f44c3c629c538d55c4cb34d9507b85d",
		released: "4f6de13896b1b8238ae54ea1273cb37fa8ce278b001dd584dab911a2962d5d30",
	},
	"ten-thousand-drives": {
		present: "b872a704223b2ebc47d2d956a51f4cf4b89073ef87d457a2819e65d03eca75f4",
		released: "76f677f795ada7d2a94549eeb3e4a0f4b9e6edd0f3cd6c734fe7451e7919ec66",
	},
	"three-copies": {
		present: "2d86290446dc41d0562d401194842e91bd5398f2beb85b97d5de4770c2e18a99",
		released: "b69e4b1187e2806ed84e6587f8bed6fac0f2976bafa8d7116e727ed0aa4f7b78",
	},
	tickets: {
		present: "dccdadb5c5a7358554efa570e31fd11395334be68fbee10c332e40dfd5e022b6",
		released: "c8c7b1fcbd1344e17d276eab0eed5e2f0753e73f5d9a99bdb1966d93ba63b231",
	},
	"two-phase-commit": {
		present: "3b40b0cf1a442fb3c7df918418e30003149134e1f19eee323978067489df21eb",
		released: "f40fbc5ed6d94a687a4650e5d697bb052d60e582740323293330dcb8822e6ee7",
	},
	"which-came-first": {
		present: "0cbd5e8d1c2636b9c9303b38d312a85a08f39ed7b8fc9a40c65d95b9c9746cf1",
		released: "52eb9a3987b573d3a0a8f6884b0a844191b0c77140c6390de21b51edfec829e3",
	},
};
