package paper

type (
	PrintInput = printInput
)

var (
	InstitutionOf = institutionOf
)
