<?xml version="1.0" encoding="UTF-8"?>
<RCMR_IN000031UV01 ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="RCMR_IN000031UV01"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="HOSPITAL"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <queryByParameter>
   <queryId extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
   <clinicalDocument.code><value><displayName/></value></clinicalDocument.code>
   <clinicalDocument.id><value root="2.16.156.10011.1.1" extension="bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"/></clinicalDocument.id>
   <encompassingEncounter.id><value><item/></value></encompassingEncounter.id>
   <patient.id><value><item root="2.16.156.10011.2.5.1.4" extension="p1"/></value><semanticsText/></patient.id>
  </queryByParameter>
 </controlActProcess>
</RCMR_IN000031UV01>
