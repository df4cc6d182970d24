{"format":1,"algorithm":"Ed25519","keyId":"9ac608733273b6ab","signature":"DbX4uGgjKFbfW+vZRRkbwxD6Tb4Dfki1sjEGC4KrInchMcJbpmaa4oIy9bYgJrzStWW1VKVFqf7qLmffF3rxDA=="}
