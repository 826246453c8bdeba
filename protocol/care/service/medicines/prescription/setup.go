package prescription

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/administration"
	"xiangyi/protocol/care/service/medicines/prescription/internal/counter"
	"xiangyi/protocol/care/service/medicines/prescription/internal/shipping"
	"xiangyi/protocol/care/service/medicines/prescription/internal/stock"
)

// The inputs and records with which a county's stock, couriers and offline rules are set up.
type (
	StockIn       = stock.StockIn
	StockDelivery = stock.StockDelivery
	Stock         = stock.Stock
	BatchDecision = stock.BatchDecision
	CourierEntry  = shipping.CourierEntry
	OfflineRules  = counter.OfflineRules
	OfflinePolicy = counter.OfflinePolicy
	LaterReview   = counter.LaterReview
)

// The kinds of those records.
const (
	KindStock         = stock.KindStock
	KindReceipt       = stock.KindReceipt
	KindOfflinePolicy = counter.KindOfflinePolicy
)

// Their collections and indexes.
var (
	StockKind         = stock.StockKind
	StockByPlace      = stock.StockByPlace
	OfflinePolicyKind = counter.OfflinePolicyKind
)

// NationalFeePolicy has a new county's visit fee include injections and infusions, as 国办发〔2010〕62号 does.
func NationalFeePolicy() care.Request {
	return administration.NationalFeePolicy()
}
