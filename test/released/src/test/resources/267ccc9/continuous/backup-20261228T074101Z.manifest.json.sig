{"format":1,"algorithm":"Ed25519","keyId":"9ac608733273b6ab","signature":"ZaTIMfWr/FdBjG6PsW2NFAzWnU7riP+h5MGcFnuB4oy5whKBAkKBI7dkU/Bz+1UisjAxf/FlTwSalExW/fXLDw=="}
