package counter

import "xiangyi/protocol/care/service/prescription/internal/forms"

type (
	SalePageInput = salePageInput
	SalesPage     = forms.ListPage
)

const (
	ActHandOutOffline = actHandOutOffline
	InsureLater       = insureLater
	InsureOrder       = insureOrder
	OfflineGrace      = offlineGrace
)

type OfflinePolicyPage = offlinePolicyPage

var Proposed = proposed
