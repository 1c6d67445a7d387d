module mistakes

go 1.27
