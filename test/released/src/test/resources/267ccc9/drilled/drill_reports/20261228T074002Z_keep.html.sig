{"format":1,"algorithm":"Ed25519","keyId":"9ac608733273b6ab","signature":"rgojZgmXZ/MJ8vh1JqdMpCGUH1Uea8AsdHzHobFTorxIArx+WeCDIgL5xfM9gucm6fDy3y1UHZY/BAFt+nmPAQ=="}
