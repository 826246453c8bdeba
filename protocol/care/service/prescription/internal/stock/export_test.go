package stock

type (
	LedgerInput  = ledgerInput
	ReceiptInput = receiptInput
	ReceiptPage  = receiptPage
)

const (
	ActReverseReceipt = actReverseReceipt
	ActStockImport    = actStockImport
)

var (
	ReceiptPath   = receiptPath
	ReceivedTwice = receivedTwice
	StockRef      = stockRef
	TransferWork  = Pharmacy.transferWork
)

type (
	OrderPage    = orderPage
	IssuePage    = issuePage
	TransferPage = transferPage
)

type ReportMonth = reportMonth

var (
	ColumnsOfType  = columnsOfType
	NeedReportFits = needReportFits
)
