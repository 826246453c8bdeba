<?xml version="1.0" encoding="UTF-8"?>
<PRPA_IN900300UV ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="PRPA_IN900300UV"/>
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
   <statusCode code="new"/>
   <initialQuantity/>
   <encounterStatus><value><item><displayName/></item></value><semanticsText/></encounterStatus>
   <patientId><value><item root="2.16.156.10011.2.5.1.4" extension="p1"/></value><semanticsText/></patientId>
  </queryByParameter>
 </controlActProcess>
</PRPA_IN900300UV>
