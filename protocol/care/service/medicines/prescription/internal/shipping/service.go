package shipping

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/chart"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
	"xiangyi/protocol/care/service/medicines/prescription/internal/safety"
)

// AddTo adds couriers and deliveries to the service.
func AddTo(k *safety.Checker, s care.Service) care.Service {
	s.Kinds = append(s.Kinds,
		CourierKind.Kind(),
		rx.ShipmentKind.Kind())
	s.Pages = append(s.Pages, []care.Page{
		{Path: "/prescription/couriers", Channels: "portal", View: "prescription.couriers", Template: "prescription/couriers",
			Title: "配送单位", Entry: &care.Entry{Icon: "send", Label: "配送单位", Order: 79}},
		{Path: "/prescription/deliver/{prescription}/{courier}", Channels: "kiosk,desk", View: "prescription.delivery", NamesPatient: true,
			Template: "prescription/deliver", Title: "送药上门"},
		{Path: "/prescription/shipment/{shipment}", Channels: "kiosk,desk,portal", View: "prescription.shipment",
			Template: "prescription/shipment", Title: "配送进度", Live: []protocol.Kind{rx.KindShipment}},
		{Path: "/prescription/shipments", Channels: "portal", View: "prescription.shipments", Template: "prescription/list",
			Title: "药品配送", Live: []protocol.Kind{rx.KindShipment, chart.KindPharmacyChoice},
			Entry: &care.Entry{Icon: "send", Label: "药品配送", Order: 48}},
	}...)
	s.Actions = append(s.Actions, setCourier(), deliver(k), track())
	s.Views = append(s.Views, courierList(), deliveryForm(), shipmentView(), shipmentList())
	s.Contributes = append(s.Contributes, care.Recipients(courierPartners), care.Disclosures(shipmentDisclosures),
		care.WorkCounts{Count: shipmentCounts, Live: []protocol.Kind{rx.KindShipment}})
	return s
}
