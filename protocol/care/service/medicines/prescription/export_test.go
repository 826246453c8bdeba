package prescription

type (
	ComposeInput = composeInput
	LineQuote    = lineQuote
	OptionsInput = optionsInput
	OrderInput   = orderInput
	OrderPreview = orderPreview
	OrderQuote   = orderQuote
	PageInput    = pageInput
	PersonInput  = personInput
	PlacesInput  = placesInput
	PreviewInput = previewInput
	QuoteInput   = quoteInput
	WrittenInput = writtenInput
)

const (
	MostHerbs     = mostHerbs
	QuantityField = quantityField
)

var (
	ExcessOf            = excessOf
	DocumentSections    = documentSections
	LineOfEntry         = lineOfEntry
	SetDose             = setDose
	AddQuotes           = addQuotes
	CareSteps           = careSteps
	DaysLeft            = daysLeft
	IsDose              = isDose
	MedicineSuggestions = medicineSuggestions
	Outward             = outward
	PickFields          = pickFields
	RenewableLines      = renewableLines
	Retractable         = retractable
	RowFields           = rowFields
	Screens             = screens
	TimelineItem        = timelineItem
	TypedChoice         = typedChoice
	TypedDose           = typedDose
	Waits               = waits
	Watched             = watched
)

func EntryOf[T any](text string) *T { return entryOf[T](text) }

var ContactType = contactType
