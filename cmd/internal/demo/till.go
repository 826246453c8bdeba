package demo

import (
	"fmt"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/records/medicationdispense"
	"xiangyi/protocol/care/service/medicines/prescription"
	"xiangyi/protocol/care/service/operations/catalogue"
)

// stationPrices are made up.
var stationPrices = []catalogue.PriceInput{
	{Code: "ybzlf", Name: "一般诊疗费", Unit: "次", Price: "10", Visit: "all", Type: "fee"},
	{Code: "zs-im", Name: "肌肉注射", Unit: "次", Price: "2", Type: "intramuscular"},
	{Code: "zs-iv", Name: "静脉输液", Unit: "次", Price: "6", Type: "drip"},
	{Code: "ps", Name: "皮试", Unit: "次", Price: "2", Type: "skin-test"},
	{Code: "hy", Name: "换药", Unit: "次", Price: "8", Type: "treatment"},
	{Code: "xcg", Name: "血常规", Unit: "次", Price: "15", Type: "blood-count"},
	{Code: "ncg", Name: "尿常规", Unit: "次", Price: "8", Type: "urinalysis"},
	{Code: "crp", Name: "C反应蛋白", Unit: "次", Price: "18", Type: "crp"},
	{Code: "djz", Name: "电解质", Unit: "次", Price: "20", Type: "electrolytes"},
	{Code: "xt", Name: "快速血糖测定", Unit: "次", Price: "4.30", Type: "glucose"},
	{Code: "xdt", Name: "心电图", Unit: "次", Price: "15", Type: "ecg"},
	{Code: "cl-syq", Name: "一次性输液器", Unit: "套", Price: "1.50", Type: "material-set"},
	{Code: "cl-zsq", Name: "一次性注射器", Unit: "支", Price: "0.50", Type: "material-syringe"},
}

// stationPriceLists gives both stations those prices. The visit fee includes injections, as in a new county.
func stationPriceLists() (out []care.Request) {
	for _, station := range []care.ID{"v01", "v02"} {
		for _, p := range stationPrices {
			p.Organisation, p.Basis = station, "示例收费文件"
			out = append(out, tillSeed("o01", care.Operator, "catalogue.price", string(station)+"."+p.Code, p))
		}
	}
	return append(out, prescription.NationalFeePolicy())
}

// scannedDelivery gives the first station ten packs with the traceability codes 89900010000000010000 to
// 89900010000000100000.
func scannedDelivery(now time.Time) care.Request {
	lot := medicationdispense.Lot{Batch: "T2601", Expires: now.AddDate(1, 0, 0).Format(time.DateOnly)}
	delivery := prescription.StockDelivery{
		StockIn: prescription.StockIn{Place: "v01", Medicine: "ambroxol-30", Lot: lot},
		Made:    now.AddDate(0, -18, 0).Format(time.DateOnly), Supplier: "示例医药公司", Cost: "9.20",
	}
	for serial := range 10 {
		delivery.Codes += fmt.Sprintf("8990001%09d0000\n", serial+1)
	}
	return tillSeed("y01", care.Pharmacist, "prescription.stock-in", "codes", delivery)
}

func tillSeed(id care.ID, role care.Role, name protocol.ActionName, key string, in any) care.Request {
	raw, err := protocol.Encode(in)
	if err != nil {
		panic(err) // a constant of this file is wrong
	}
	who := protocol.Actor{ID: id, Role: role, Method: care.ByPassword}
	return care.Request{Actor: who, Name: name, Input: raw, Key: "demo:till:" + key}
}
